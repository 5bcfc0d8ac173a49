using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>Stands in for the entry script of an image, where a script of the user (a wrapper) starts the server.</summary>
internal static partial class EntryScript
{
    public const string Name = "docker-entrypoint.sh";

    /// <summary>A regular expression for what a script prints if it needs a program, a user or a privilege of the image.</summary>
    public const string Errors =
        @"(?<=[0-9]: (?:exec: )?)\S+: (?:command )?not found|\b(?:chown|chgrp|install): .*(?:invalid|not permitted).*";

    private const string ToolFolder = "/opt/simgraph/bin";
    private const int ScriptBytesMax = 1 << 16;

    /// <summary>Returns the text of the program's scripts, with the arguments in place of <c>"$@"</c>.</summary>
    public static string TextOf(HostedService service, HostedProgram program)
    {
        string command = string.Join(' ', program.Arguments);
        if (ShellWords.ScriptOf([program.Path, .. program.Arguments]) is { } inline)
        {
            // The option, the script and its name precede the arguments.
            command = Expand(inline, program.Arguments.Skip(3));
        }
        else if (Path.GetFileName(program.Path) is not ("env" or "sh" or "bash" or "dash"))
        {
            return string.Empty;
        }

        string[] words = command.Split([' ', '\t', '\n', '"', '\'', ';'], StringSplitOptions.RemoveEmptyEntries);
        IEnumerable<string> files = words.Select((word, index) => Expand(ReadScript(service, word), words.Skip(index + 1)));
        return string.Join('\n', files.Prepend(command));
    }

    /// <summary>Whether a script passes the server, its options or nothing to the entry script.</summary>
    public static bool IsCalledForServer(Preset preset, string script) =>
        Call.Matches(script).Select(static call => call.Groups["first"].Value)
            .Any(first => first is [] or ['$', ..] || ServerCommand.IsArgument(first) || Path.GetFileName(first) == preset.Program);

    /// <summary>Whether a script loads the functions of the entry script, which the stand-in lacks.</summary>
    public static bool IsSourced(string script) => Source.IsMatch(script);

    /// <summary>Gives a wrapper the entry script, and lets its clients reach the server.</summary>
    /// <param name="server">The server that it starts.</param>
    /// <param name="wrapper">A program that has <c>PATH</c>.</param>
    public static HostedProgram AddTo(InstalledServer server, HostedProgram wrapper)
    {
        var variables = new Dictionary<string, string>(wrapper.Environment) { ["PATH"] = $"{ToolFolder}:{wrapper.Environment["PATH"]}" };
        foreach (string[] pair in server.Preset.ClientVariables.Select(static variable => variable.Split('=', 2)))
        {
            variables.TryAdd(pair[0], pair[1]);
        }

        return wrapper with { Environment = variables, WrappedServer = [server.Path] };
    }

    /// <summary>Returns the executable files that the machine of a wrapper needs; none for any other program.</summary>
    public static IEnumerable<(string Path, string Text)> FilesOf(HostedProgram program)
    {
        if (program.WrappedServer is not { } server)
        {
            return [];
        }

        string name = Path.GetFileName(server[0]);
        string added = string.Join(' ', server.Skip(1).Select(ServerCommand.Quote));
        string entry = $$"""
            #!/bin/sh
            case "${1--}" in
                -* | *.conf) ;;
                {{name}} | */{{name}}) shift ;;
                *) exec "$@" ;;
            esac
            exec {{ToolFolder}}/{{name}} "$@"
            """;

        // The machine has only one user.
        const string SwitchUser = "#!/bin/sh\nshift\nexec \"$@\"";
        return
        [
            ($"/usr/local/bin/{Name}", entry),
            ($"{ToolFolder}/{name}", $"#!/bin/sh\nexec {ServerCommand.Quote(server[0])} \"$@\" {added}"),
            ($"{ToolFolder}/gosu", SwitchUser),
            ($"{ToolFolder}/su-exec", SwitchUser),
        ];
    }

    private static string Expand(string script, IEnumerable<string> arguments) =>
        AllArguments.Replace(Comment.Replace(script, string.Empty), _ => string.Join(' ', arguments));

    private static string ReadScript(HostedService service, string word)
    {
        if (word.Contains('\0'))
        {
            return string.Empty;
        }

        string? real = ServerCommand.PlacesOf(word).Select(place => ServiceFiles.Find(service, place)).FirstOrDefault(File.Exists);
        if (real is null || new FileInfo(real).Length is 0 or > ScriptBytesMax)
        {
            return string.Empty;
        }

        string text = File.ReadAllText(real);
        return text.StartsWith("#!", StringComparison.Ordinal) || Path.GetExtension(word) == ".sh" ? text : string.Empty;
    }

    [GeneratedRegex("""docker-entrypoint\.sh(?:[ \t"']|\\\n)*(?<first>[^\s;&|<>"')]*)""")]
    private static partial Regex Call { get; }

    [GeneratedRegex(@"(?:^|[;&\n])\s*(?:source|\.)[ \t][^;&\n]*docker-entrypoint\.sh")]
    private static partial Regex Source { get; }

    [GeneratedRegex("\"?\\$(?:[@*]|\\{[@*]\\})\"?")]
    private static partial Regex AllArguments { get; }

    [GeneratedRegex(@"^[ \t]*#.*", RegexOptions.Multiline)]
    private static partial Regex Comment { get; }
}
