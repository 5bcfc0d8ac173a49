using System.CommandLine;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Tests;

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

    /// <summary>Returns the requested files, and creates their folders. An unknown logger is reported after the others.</summary>
    /// <exception cref="UsageException">A logger is unknown, or a folder cannot be created.</exception>
    public IEnumerable<ResultFile> FilesOf(ParseResult parsed)
    {
        (string Name, ResultFormat Format, string Extension)[] known =
            [("junit", ResultFormat.JUnit, "xml"), ("trx", ResultFormat.Trx, "trx")];
        ILookup<string, string[]> loggers = (parsed.GetValue(_loggers) ?? [])
            .Select(static one => one.Split(';', StringSplitOptions.TrimEntries))
            .ToLookup(static parts => parts[0], StringComparer.OrdinalIgnoreCase);
        foreach ((string name, ResultFormat format, string extension) in known.Where(one => loggers.Contains(one.Name)))
        {
            yield return format.FileAt(FileOf(loggers[name].Last(), parsed.GetRequiredValue(_folder), extension));
        }

        string[] names = ["console", .. known.Select(static one => one.Name)];
        if (loggers.Select(static same => same.Key).Except(names, StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } unknown)
        {
            throw new UsageException($"--logger: there is no '{unknown}'; there are: trx, junit, console");
        }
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
