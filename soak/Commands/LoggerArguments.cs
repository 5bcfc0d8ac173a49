using System.CommandLine;

namespace SimGraph.Soak.Commands;

/// <summary>Translates the loggers of <c>dotnet test</c> into the paths of result files.</summary>
internal sealed class LoggerArguments
{
    private const string Stem = "simgraph";

    private readonly Option<string[]> _loggers = new("--logger", "-l")
    {
        Description = "trx, junit or console, as in dotnet test: \"trx;LogFileName=flaky.trx\". Repeat it for more.",
        HelpName = "LOGGER",
    };

    private readonly Option<string> _folder = new("--results-directory")
    {
        Description = "Folder for the files of --logger.",
        HelpName = "DIR",
        DefaultValueFactory = static _ => "TestResults",
    };

    public IEnumerable<Option> Options => [_loggers, _folder];

    /// <summary>Returns the requested files, and creates their folders.</summary>
    /// <exception cref="UsageException">A logger is unknown, or a folder cannot be created.</exception>
    public (string? JUnit, string? Trx) FilesOf(ParseResult parsed)
    {
        (string? JUnit, string? Trx) files = default;
        string folder = parsed.GetRequiredValue(_folder);
        foreach (string[] logger in (parsed.GetValue(_loggers) ?? []).Select(static one => one.Split(';', StringSplitOptions.TrimEntries)))
        {
            files = logger[0].ToUpperInvariant() switch
            {
                "CONSOLE" => files,
                "JUNIT" => (FileOf(logger, folder, "xml"), files.Trx),
                "TRX" => (files.JUnit, FileOf(logger, folder, "trx")),
                _ => throw new UsageException($"--logger: there is no '{logger[0]}'; there are: trx, junit, console"),
            };
        }

        return files;
    }

    private static string FileOf(string[] logger, string folder, string extension)
    {
        // One file has the results of all assemblies.
        string? Parameter(string name) => Array.FindLast(logger, part => part.StartsWith($"{name}=", StringComparison.OrdinalIgnoreCase))
            ?.Split('=', 2)[1]
            .Replace("{assembly}", Stem, StringComparison.Ordinal).Replace("{framework}", "all", StringComparison.Ordinal);

        string path = Parameter("LogFilePath")
            ?? Path.Combine(folder, Parameter("LogFileName") ?? $"{Parameter("LogFilePrefix") ?? Stem}.{extension}");
        try
        {
            new FileInfo(path).Directory?.Create();
            return path;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"--logger: {exception.Message}");
        }
    }
}
