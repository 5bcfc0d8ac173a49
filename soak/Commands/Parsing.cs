using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using System.Numerics;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands;

/// <summary>Options that several commands share, and parsers whose errors state the expected format.</summary>
internal static class Parsing
{
    /// <summary>Compares full paths. The default file systems of Windows and macOS ignore case.</summary>
    public static StringComparer PathComparer => OperatingSystem.IsLinux() ? StringComparer.Ordinal : StringComparer.OrdinalIgnoreCase;

    public static Option<string> ScenarioOption() => new("--scenario")
    {
        Description = "What to simulate; `simgraph scenarios` lists them.",
        HelpName = "NAME",
        DefaultValueFactory = static _ => MixReport.MainScenario,
    };

    public static Option<string> ProfileOption()
    {
        var option = new Option<string>("--profile")
        {
            Description = "How much fails: performance (nothing), lite (little), swarm (a random subset of all faults for each run), "
                + "brutal (everything, often).",
            HelpName = string.Join('|', Profiles.All),
            DefaultValueFactory = static _ => Profiles.Swarm,
        };
        option.Validators.Add(static result =>
        {
            if (result.GetValueOrDefault<string>() is { } name && !Profiles.IsValid(name))
            {
                result.AddError($"--profile: there is no '{name}'; there are: {string.Join(", ", Profiles.All)}");
            }
        });
        return option;
    }

    public static Option<TimeSpan> TimeOption(TimeSpan usual, string description) => new("--time")
    {
        Description = description,
        HelpName = "TIME",
        CustomParser = static result => Duration(result, "--time"),
        DefaultValueFactory = _ => usual,
    };

    public static Option<int> Bound(string name, string description, int standard, int least, int most) => new(name)
    {
        Description = description,
        HelpName = "N",
        CustomParser = result => Number(result, name, least, most),
        DefaultValueFactory = _ => standard,
    };

    public static Option<TimeSpan?> DurationOption(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "TIME",
        CustomParser = result => Duration(result, name),
    };

    /// <summary>Checks the files that are written after the work, without changing them. Options without a path are skipped.</summary>
    /// <exception cref="UsageException">A file cannot be written, or two options name the same one.</exception>
    public static void RequireWritable(params ReadOnlySpan<(string Option, string? Path)> outputs)
    {
        var owners = new Dictionary<string, string>(PathComparer);
        foreach ((string option, string? path) in outputs)
        {
            if (path is null)
            {
                continue;
            }

            if (WriteProblemOf(path) is { } problem)
            {
                throw new UsageException($"{option}: '{path}' cannot be written: {problem}");
            }

            if (!owners.TryAdd(Path.GetFullPath(path), option))
            {
                throw new UsageException($"{owners[Path.GetFullPath(path)]} and {option} each need a file of their own");
            }
        }
    }

    public static string Read(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw new UsageException($"{path} cannot be read: {exception.Message}");
        }
    }

    /// <summary>Parses an integer; underscores and commas may group its digits.</summary>
    public static T Number<T>(ArgumentResult result, string what, T least, T most)
        where T : struct, IBinaryInteger<T>
    {
        string text = result.Tokens[^1].Value;
        string digits = text.Replace("_", string.Empty, StringComparison.Ordinal).Replace(",", string.Empty, StringComparison.Ordinal);
        if (T.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out T number) && number >= least && number <= most)
        {
            return number;
        }

        result.AddError($"{what}: '{text}' is not a whole number from {least} to {most}");
        return default;
    }

    /// <summary>Parses a date in the form of ISO 8601, or <c>now</c>.</summary>
    public static DateTimeOffset Date(ArgumentResult result, string what)
    {
        string text = result.Tokens[^1].Value;
        string[] formats = ["yyyy-MM-dd", "yyyy-MM-ddTHH:mmK", "yyyy-MM-ddTHH:mm:ssK"];
        DateTimeOffset date = DateTimeOffset.UtcNow;
        if (text != "now"
            && !(DateTimeOffset.TryParseExact(text, formats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out date)
                && date.UtcDateTime.Year is >= 1971 and <= 8999))
        {
            result.AddError($"{what}: '{text}' is not a date from 1971 to 8999; write 2028-02-28, 2028-02-28T23:59 or now");
        }

        return date;
    }

    /// <summary>Parses a duration such as 500ms, 30s, 5m, 2h, 1d; a bare number is seconds.</summary>
    public static TimeSpan Duration(ArgumentResult result, string what)
    {
        string text = result.Tokens[^1].Value;
        if (DurationText.TryParse(text) is { } duration)
        {
            return duration;
        }

        result.AddError($"{what}: '{text}' is not a length of time; write 500ms, 30s, 5m, 2h or 1d (at most 365d)");
        return default;
    }

    private static string? WriteProblemOf(string path)
    {
        try
        {
            var file = new FileInfo(path);
            if (Directory.Exists(path) || file.Directory is not { Exists: true })
            {
                return Directory.Exists(path) ? "it is a folder" : $"there is no folder {file.DirectoryName}";
            }

            // A pipe or a device, such as /dev/stdout, is not opened: its reader would take the close for the end of the data.
            if (!file.Exists)
            {
                File.Create(path, bufferSize: 1, FileOptions.DeleteOnClose).Dispose();
            }
            else if (file is { Length: > 0, LinkTarget: null })
            {
                file.OpenWrite().Dispose();
            }

            return null;
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            return path.Length == 0 ? "the name is empty" : exception.Message;
        }
    }
}
