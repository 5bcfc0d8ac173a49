// The shell of a native service has the service's program in its PATH. A script of one plain command only supplies the program's arguments.

using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Driver.Systems.Compose.Images;

/// <summary>Runs <c>sh -c SCRIPT</c> in a real shell if the service's <c>build</c> names a native program.</summary>
internal static partial class NativeShell
{
    /// <summary>Whether a command needs a shell. A script of one plain command only contains the arguments of the program.</summary>
    public static bool IsNeeded(string program, string[] words) =>
        ScriptIndex(words) is > 0 and var index && ProgramFiles.IsNativeProgram(program)
        && (IsShell(program) || Path.GetFileName(program) == "env" || words.Length > 3 || ShellSyntax().IsMatch(words[index].Trim()));

    /// <param name="program">The native program, whose arguments are the whole command.</param>
    /// <param name="imageFolder">The place of the program's folder in the container, if it starts there.</param>
    public static HostedProgram Around(HostedProgram program, string? imageFolder)
    {
        string[] words = [.. program.Arguments];
        (string folder, string name) = (Path.GetDirectoryName(program.Path)!, Path.GetFileName(program.Path));
        string shell = IsShell(name) ? program.Path : Path.GetFileName(words[0]) == "bash" ? "/bin/bash" : "/bin/sh";

        // The script may name the program by its path in a replaced image, so the shell searches for it instead.
        int script = ScriptIndex(words);
        words[script] = CommandPath().Replace(words[script], path => Path.GetFileName(path.Value) == name ? name : path.Value);
        bool isMounted = imageFolder is not null && !SourceTree.IsInstalled(folder);
        string search = $"{(isMounted ? imageFolder : folder)}:{program.Environment.GetValueOrDefault("PATH", ServerCommand.SystemPath)}";
        return new HostedProgram(shell, words[1..])
        {
            Environment = new Dictionary<string, string>(program.Environment) { ["PATH"] = search },
            WorkingFolder = isMounted ? folder : null,
        };
    }

    private static bool IsShell(string path) => Path.GetFileName(path) is "sh" or "bash" or "ash" or "dash";

    /// <summary>Returns 0 if the command has no script.</summary>
    private static int ScriptIndex(string[] words) =>
        words is [var shell, ['-', ..], _, ..] && IsShell(shell) ? Array.FindIndex(words[..^1], ScriptOption().IsMatch) + 1 : 0;

    [GeneratedRegex("^-[a-z]*c[a-z]*$")]
    private static partial Regex ScriptOption();

    [GeneratedRegex(@"[;&|<>(`*\n]")]
    private static partial Regex ShellSyntax();

    [GeneratedRegex(@"(?<=(?:^|[;&|(]|(?<!\\)\n|\b(?:exec|then|else|do) )[ \t]*)[\w.-]*/[\w./-]+")]
    private static partial Regex CommandPath();
}
