using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Images;

/// <summary>The command of a container, without the shells and wrappers around its program.</summary>
/// <param name="Program">The path of an assembly, project, executable or script in the container; null for the folder's project.</param>
/// <param name="Arguments">The arguments of the program.</param>
internal sealed partial record StartCommand(string? Program, IReadOnlyList<string> Arguments)
{
    /// <summary>Assignments before the program, as <c>NAME=VALUE</c>.</summary>
    public IReadOnlyList<string> Variables { get; init; } = [];

    /// <summary>Whether further commands or a script surround the program.</summary>
    public bool HasOtherCommands { get; init; }

    /// <summary>Whether <c>dotnet</c> starts the program.</summary>
    public bool UsesDotnet { get; init; }

    /// <summary>Whether the command is <c>dotnet run</c>.</summary>
    public bool IsProject => UsesDotnet && Program?.EndsWith(".dll", StringComparison.OrdinalIgnoreCase) != true;

    public bool IsScript => !UsesDotnet && Program?.EndsWith(".sh", StringComparison.Ordinal) == true;

    /// <summary>Returns null if there is no command, or if it is a tool such as <c>dotnet test</c>.</summary>
    public static StartCommand? Of(string[] words, SourceLine line, Interpolation variables) =>
        ShellWords.ScriptOf(words) is { } script ? OfShell(script, [.. words.Skip(4)], line, variables) : OfSimple(words);

    /// <summary>Returns the command with which this script starts a .NET program, or null if none is found in its text.</summary>
    public StartCommand? InScript(string text, SourceLine line, Interpolation variables) =>
        LastStart().Match(text.Replace("\\\n", " ", StringComparison.Ordinal)) is { Success: true } match
        && OfShell(match.Value, Arguments, line, variables) is { } start
            ? start with { Variables = [.. Variables, .. start.Variables], HasOtherCommands = true } : null;

    private static StartCommand? OfShell(string script, IReadOnlyList<string> arguments, SourceLine line, Interpolation variables)
    {
        StartCommand?[] found =
        [
            .. ShellWords.SplitScript(script, line, variables)
                .Select(command => OfSimple([.. command.SelectMany(word => word is "$@" or "$*" or "${@}" ? arguments : [word])])),
        ];
        return (Array.FindLast(found, static one => one is { UsesDotnet: true }) ?? found.LastOrDefault()) is { } start
            ? start with { HasOtherCommands = start.HasOtherCommands || found.Length > 1 } : null;
    }

    private static StartCommand? OfSimple(string[] words)
    {
        string[] prefix = [.. words.TakeWhile(static word => IsAssignment(word) || IsLauncher(word))];
        words = words[prefix.Length..];

        // A wrapper such as wait-for-it.sh receives the real command as its last arguments.
        int dotnet = Array.FindIndex(words, static word => Path.GetFileName(word) is "dotnet" or "dotnet.exe");
        int first = dotnet >= 0 ? dotnet : words is [[.., '.', 's', 'h'], ..] ? Array.LastIndexOf(words, "--") + 1 : 0;
        StartCommand? start = dotnet >= 0 ? OfDotnet(words[(dotnet + 1)..])
            : words[first..].SkipWhile(IsLauncher).ToArray() is [var program, .. var arguments] ? new(program, arguments) : null;
        return start is null ? null
            : start with { Variables = [.. prefix.Where(IsAssignment)], HasOtherCommands = first > 0, UsesDotnet = dotnet >= 0 };
    }

    private static StartCommand? OfDotnet(string[] words)
    {
        if (words is ["run" or "watch", ..])
        {
            return OfRun(words[1..]);
        }

        if (words is [var first, ..] && ProjectBuild.IsSourceFile(first))
        {
            return OfRun(words);
        }

        int assembly = Array.FindIndex(words, static word => word.EndsWith(".dll", StringComparison.OrdinalIgnoreCase));
        return assembly == 0 || (assembly > 0 && words[0] is "exec" or ['-', ..]) ? new(words[assembly], words[(assembly + 1)..]) : null;
    }

    // `dotnet run` passes on the arguments that it does not know.
    private static StartCommand OfRun(string[] words)
    {
        string? project = null;
        var arguments = new List<string>();
        for (int i = 0; i < words.Length; i++)
        {
            switch (words[i])
            {
                case "--":
                    return new StartCommand(project, [.. arguments, .. words[(i + 1)..]]);
                case "--project" or "-p" or "--file":
                    project = words.ElementAtOrDefault(++i);
                    break;
                case "-c" or "--configuration" or "-f" or "--framework" or "-lp" or "--launch-profile" or "-v" or "--verbosity":
                    i++;
                    break;
                case var word when word.StartsWith("--project=", StringComparison.Ordinal):
                    project = word["--project=".Length..];
                    break;
                case var word when project is null && arguments is [] && ProjectBuild.IsSourceFile(word):
                    project = word;
                    break;
                case not ("run" or "--no-build" or "--no-restore" or "--no-launch-profile" or "--no-hot-reload" or "--non-interactive"):
                    arguments.Add(words[i]);
                    break;
            }
        }

        return new StartCommand(project, arguments);
    }

    private static bool IsLauncher(string word) =>
        Path.GetFileName(word) is "exec" or "env" or "tini" or "dumb-init" or "sh" or "bash" or "--";

    private static bool IsAssignment(string word) =>
        word.Split('=', 2) is [[not '-', ..] name, _] && HostedCommandText.IsVariableName(name);

    // A script may contain any shell syntax, so only this line is parsed.
    [GeneratedRegex(@"^[ \t]*(?:exec )?(?:\w+=\S* )*dotnet (?:run\b|\S+\.dll\b).*$", RegexOptions.Multiline | RegexOptions.RightToLeft)]
    private static partial Regex LastStart();
}
