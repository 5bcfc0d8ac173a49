using System.CommandLine;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands;

/// <summary>The action of a command with result files. It owns them, so that no way out of the command can forget them.</summary>
/// <param name="terminal">Gets the messages of failures.</param>
/// <param name="filesOf">Lists the files. Those that it has listed before an exception still describe that exception.</param>
/// <param name="run">Publishes results, and returns the exit code.</param>
internal sealed class ReportingAction(
    Terminal terminal, Func<ParseResult, IEnumerable<ResultFile>> filesOf, Func<ParseResult, ResultFiles, int> run)
    : SynchronousCommandLineAction
{
#pragma warning disable VSTHRD002 // The main thread has no synchronization context, and nothing else to do.
    public static ReportingAction Awaiting(
        Terminal terminal, Func<ParseResult, IEnumerable<ResultFile>> filesOf, Func<ParseResult, ResultFiles, Task<int>> run) =>
        new(terminal, filesOf, (parsed, files) => run(parsed, files).GetAwaiter().GetResult());
#pragma warning restore VSTHRD002

    /// <summary>Returns the file of an option, if it is given. Unlike <c>GetValue</c>, it works on a command line with errors.</summary>
    public static IEnumerable<ResultFile> FileOf(ParseResult parsed, Option option, Func<string, string, ResultFile> create) =>
        parsed.GetResult(option)?.Tokens is [var only] ? [create(option.Name, only.Value)] : [];

    public override int Invoke(ParseResult parseResult)
    {
        (List<ResultFile> usable, string? mistake) = Check(parseResult);
        var files = new ResultFiles(usable, terminal.Error);
        if (mistake is not null)
        {
            return files.Refuse(new CommandFailure(ExitCodes.Usage, mistake));
        }

        int exitCode;
        try
        {
            files.Begin();
            exitCode = run(parseResult, files);
        }
#pragma warning disable CA1031 // Each exception becomes a message, an exit code, and the content of the files.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            exitCode = files.Fail(CommandFailure.Of(exception, terminal.Interrupted));
        }

        return files.Close(exitCode);
    }

    /// <summary>Ends a command whose command line has errors, and returns its exit code.</summary>
    public int Refuse(ParseResult parsed, CommandFailure failure) => new ResultFiles(Check(parsed).Usable, terminal.Error).Refuse(failure);

    /// <summary>The paths of the command's other files, such as its project, its baseline and its state.</summary>
    private static IEnumerable<string> OtherFiles(ParseResult parsed, List<ResultFile> results)
    {
        bool NamesOtherFile(Option option) =>
            option.HelpName?.StartsWith("FILE", StringComparison.Ordinal) == true && !results.Exists(file => file.Option == option.Name);

        return parsed.CommandResult.Children.SelectMany(result => result switch
        {
            OptionResult { Option: var option } when !NamesOtherFile(option) => [],
            OptionResult { Implicit: true, Option: Option<string> withDefault } => [parsed.GetValue(withDefault) ?? string.Empty],
            _ => result.Tokens.Select(static token => token.Value),
        });
    }

    // In "test --junit Shop.csproj" the name of the file is missing, and the option has taken the argument of the command.
    private static bool IsProgram(string path) =>
        ProjectBuild.IsProject(path) || ProjectBuild.IsSourceFile(path) || Solutions.IsSolution(path) || Path.GetExtension(path) == ".dll";

    /// <summary>Returns the files that would replace no other file of the command, and the first mistake.</summary>
    private (List<ResultFile> Usable, string? Mistake) Check(ParseResult parsed)
    {
        List<ResultFile> files = [];
        string? mistake = null;
        try
        {
            foreach (ResultFile file in filesOf(parsed))
            {
                files.Add(file);
            }

            Parsing.RequireWritable([.. files.Where(static file => file.IsRequested).Select(static file => (file.Option, file.Path))]);
        }
        catch (Exception exception) when (exception is UsageException || parsed.Errors.Count > 0)
        {
            mistake = exception.Message.ReplaceLineEndings(" ");
        }

        var taken = OtherFiles(parsed, files).Select(OutputFile.TargetOf).ToHashSet(Parsing.PathComparer);
        List<ResultFile> usable = [];
        foreach (ResultFile file in files.OrderByDescending(static file => file.IsRequested))
        {
            if (IsProgram(file.Path))
            {
                mistake ??= $"{file.Option} needs the name of a file to write, but {file.Path} names code";
            }
            else if (taken.Add(OutputFile.TargetOf(file.Path)))
            {
                usable.Add(file);
            }
            else if (file.IsRequested)
            {
                mistake ??= $"{file.Option} needs a file of its own, but another option also uses {file.Path}";
            }
        }

        return (usable, mistake);
    }
}
