/**
 * The shell scripts that call `quorate complete` when Tab is pressed. That command prints one candidate per
 * line, with a tab before its description, or `:files` or `:folders`, which the shell completes itself. The
 * scripts contain no candidates, so they stay valid after an upgrade.
 */

/**
 * The script for bash 3.2 (macOS) and later. It does not need the bash-completion package. After `--option=`,
 * bash sets the current word to "=", which the script strips.
 */
const bash = `_quorate() {
  local IFS=$'\\n' current=\${COMP_WORDS[COMP_CWORD]#=} found
  found=$(quorate complete -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null | cut -f 1)
  [[ $found == :* ]] && return
  compopt +o default 2>/dev/null
  COMPREPLY=($(compgen -W "$found" -- "$current"))
}
complete -o default -F _quorate quorate
`;

/** The script for zsh. It can be sourced or saved as a file in $fpath. */
const zsh = `#compdef quorate
_quorate() {
  local -a found=(\${(f)"$(quorate complete -- "\${(@Q)words[2,CURRENT]}" 2>/dev/null)"})
  compset -P '--*='
  case $found in
    :files) _files ;;
    :folders) _files -/ ;;
    *) found=(\${found/$'\\t'/:}); _describe quorate found ;;
  esac
}
if [[ $funcstack[1] == _quorate ]]; then _quorate "$@"; else compdef _quorate quorate; fi
`;

const fish = `function __quorate
  set -l words (commandline -opc)
  set -l current (commandline -ct)
  set -l flag (string match -r -- '^--[^=]+=' $current)
  set -l typed (string replace -- "$flag" '' "$current")
  set -l found (quorate complete -- $words[2..-1] "$current" 2>/dev/null)
  switch "$found"
    case :files
      set found (__fish_complete_path "$typed")
    case :folders
      set found (__fish_complete_directories "$typed")
  end
  printf '%s\\n' "$flag"$found
end
complete -c quorate -f -a '(__quorate)'
`;

export const COMPLETION_SCRIPTS = { bash, zsh, fish };
