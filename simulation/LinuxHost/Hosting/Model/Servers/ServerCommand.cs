// If the command or the entry point of a preset names a client, such as psql, the service is an ordinary native program.

using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>The command of a container of an official image: the server, one of its clients, or a shell script around them.</summary>
internal static partial class ServerCommand
{
    public const string SystemPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// <summary>Sets <c>PATH</c>, so that scripts find the tools that belong to this server.</summary>
    public static HostedProgram WithSearchPath(InstalledServer server, HostedProgram program) => program with
    {
        Environment = new Dictionary<string, string>(program.Environment)
        {
            ["PATH"] = $"{server.Folder}:{program.Environment.GetValueOrDefault("PATH", SystemPath)}",
        },
    };

    /// <summary>Does what the entry points of the images do: options and configuration files are arguments of the server.</summary>
    /// <param name="server">The installed server.</param>
    /// <param name="words">The entry point and the command.</param>
    /// <param name="isMounted">Whether the container has a file of the user at a path, which may be relative.</param>
    /// <returns>Null if the command names a program that is not installed.</returns>
    public static HostedProgram? Find(InstalledServer server, IReadOnlyList<string> words, Func<string, bool>? isMounted = null)
    {
        string[] command = [.. words.SkipWhile(static word => Path.GetFileName(word) == EntryScript.Name)];
        if (command is [] || IsArgument(command[0]))
        {
            return new HostedProgram(server.Path, command);
        }

        if (server.Preset.IsProgram(Path.GetFileName(command[0])))
        {
            return new HostedProgram(server.Path, command[1..]);
        }

        IEnumerable<string> folders = SystemPath.Split(':').Prepend(server.Folder);
        if (folders.Select(folder => Path.Join(folder, Path.GetFileName(command[0]))).FirstOrDefault(File.Exists) is { } path)
        {
            return new HostedProgram(path, command[1..]);
        }

        // The first program of a machine must be a real file.
        return isMounted is not null && PlacesOf(command[0]).Any(isMounted) ? new HostedProgram("/usr/bin/env", command) : null;
    }

    /// <summary>Whether the entry script takes a first word for an argument of the server.</summary>
    public static bool IsArgument(string word) => word.StartsWith('-') || word.EndsWith(".conf", StringComparison.Ordinal);

    /// <summary>The paths at which a container may have the script that a word names.</summary>
    public static IEnumerable<string> PlacesOf(string word) =>
        word.Contains('/') ? [word] : SystemPath.Split(':').Select(folder => $"{folder}/{word}").Append(word);

    /// <summary>Whether the program is the server, or a shell script that starts it.</summary>
    public static bool Starts(Preset preset, HostedService service, HostedProgram program)
    {
        if (program.WrappedServer is not null || NamesServer(preset, program))
        {
            return true;
        }

        string script = EntryScript.TextOf(service, program);
        return EntryScript.IsCalledForServer(preset, script) || StartIn(preset, script) is not null;
    }

    /// <summary>Whether the command line itself has the server's command. Otherwise it needs an <see cref="EntryScript"/>.</summary>
    public static bool NamesServer(Preset preset, HostedProgram program) =>
        Path.GetFileName(program.Path) == preset.Program || StartIn(preset, program) is not null;

    /// <summary>The words of the arguments, also those inside a script.</summary>
    public static string[] WordsOf(HostedProgram program) =>
        string.Join(' ', program.Arguments).Split([' ', '\t', '\n', '"', '\'', '='], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Appends arguments to those of the server. A server that ends a script replaces the shell, to receive signals.</summary>
    public static HostedProgram Append(Preset preset, HostedProgram program, params IEnumerable<string> arguments)
    {
        if (program.WrappedServer is { } wrapped)
        {
            return program with { WrappedServer = [.. wrapped, .. arguments] };
        }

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
        ShellWords.ScriptOf([program.Path, .. program.Arguments]) is { } script ? StartIn(preset, script) : null;

    private static Match? StartIn(Preset preset, string script) =>
        SimpleCommand.Matches(script).LastOrDefault(command => preset.IsProgram(command.Groups["program"].Value));

    [GeneratedRegex(
        """
        (?<=(?:^|[;&|\n])[ \t]*(?:\w+=\S*[ \t]+)*) (?:exec[ \t]+)? (?:\S*docker-entrypoint\.sh[ \t]+)? (?:\S*/)?
        (?<program>[\w-]+) (?![^\s;&|])
        (?<arguments>(?: \\[\s\S] | "(?:\\.|[^"\\])*" | '[^']*' | \$\([^)]*\) | >& | [^;&|\n\#] | (?<=\S)\# )*)
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex SimpleCommand { get; }
}
