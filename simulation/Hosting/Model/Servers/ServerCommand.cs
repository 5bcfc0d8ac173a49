using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>The command of a container of an official image: the server, one of its clients, or a shell script around them.</summary>
internal static partial class ServerCommand
{
    public const string SystemPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private const string EntryPoint = "docker-entrypoint.sh";

    /// <summary>Sets <c>PATH</c>, so that scripts find the tools that belong to this server.</summary>
    public static HostedProgram WithSearchPath(InstalledServer server, HostedProgram program) => program with
    {
        Environment = new Dictionary<string, string>(program.Environment)
        {
            ["PATH"] = $"{server.Folder}:{program.Environment.GetValueOrDefault("PATH", SystemPath)}",
        },
    };

    /// <summary>Does what the entry points of the images do: options and configuration files are arguments of the server.</summary>
    /// <returns>Null if the command names a program that is not installed.</returns>
    public static HostedProgram? Find(InstalledServer server, IReadOnlyList<string> words)
    {
        string[] command = [.. words.SkipWhile(static word => Path.GetFileName(word) == EntryPoint)];
        if (command is [] or [['-', ..], ..] || command[0].EndsWith(".conf", StringComparison.Ordinal))
        {
            return new HostedProgram(server.Path, command);
        }

        return SystemPath.Split(':').Prepend(server.Folder).Select(folder => Path.Join(folder, Path.GetFileName(command[0])))
            .FirstOrDefault(File.Exists) is { } path ? new HostedProgram(path, command[1..]) : null;
    }

    /// <summary>Whether the program is the server, or a shell script that starts it.</summary>
    public static bool Starts(Preset preset, HostedProgram program) =>
        Path.GetFileName(program.Path) == preset.Program || StartIn(preset, program) is not null;

    /// <summary>The words of the arguments, also those inside a script.</summary>
    public static string[] WordsOf(HostedProgram program) =>
        string.Join(' ', program.Arguments).Split([' ', '\t', '\n', '"', '\'', '='], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Appends arguments to those of the server. A server that ends a script replaces the shell, to receive signals.</summary>
    public static HostedProgram Append(Preset preset, HostedProgram program, params IEnumerable<string> arguments)
    {
        if (StartIn(preset, program) is not { } start)
        {
            return program with { Arguments = [.. program.Arguments, .. arguments] };
        }

        string script = program.Arguments[1];
        string rest = script[(start.Index + start.Length)..];
        string? exec = rest.AsSpan().Trim("; \t\n").IsEmpty ? "exec " : null;
        string server = string.Join(' ', [preset.Program, start.Groups["arguments"].Value.Trim(), .. arguments.Select(Quote)]);
        script = $"{script[..start.Index]}{exec}{server} {rest}";
        return program with { Arguments = [program.Arguments[0], script, .. program.Arguments.Skip(2)] };
    }

    public static string Quote(string word) => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static Match? StartIn(Preset preset, HostedProgram program) =>
        ShellWords.ScriptOf([program.Path, .. program.Arguments]) is { } script
            ? SimpleCommand.Matches(script).LastOrDefault(command => command.Groups["program"].Value == preset.Program) : null;

    [GeneratedRegex(
        """
        (?<=(?:^|[;&|\n])[ \t]*(?:\w+=\S*[ \t]+)*) (?:exec[ \t]+)? (?:\S*docker-entrypoint\.sh[ \t]+)? (?:\S*/)?
        (?<program>[\w-]+) (?![^\s;&|])
        (?<arguments>(?: \\[\s\S] | "(?:\\.|[^"\\])*" | '[^']*' | \$\([^)]*\) | >& | [^;&|\n\#] | (?<=\S)\# )*)
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex SimpleCommand { get; }
}
