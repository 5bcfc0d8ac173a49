using System.CommandLine;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;

namespace SimGraph.Server.Configuration;

/// <summary>
/// Completes a command line from the environment and a file. Settings become arguments, so every option is configurable and is validated in
/// one place. The first source that sets an option wins, because merging member lists by position would bootstrap an unintended cluster.
/// </summary>
/// <param name="variables">The environment variables that start with <see cref="SettingsSource.Prefix"/>, with the prefix removed.</param>
internal sealed class ServerConfiguration(IConfiguration variables)
{
    private const string LevelsPath = "Logging:LogLevel:";
    private readonly SortedDictionary<string, LogLevel> _levels = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<string> _unknown = [];
    private readonly List<(string Source, Option Option, string[] Values)> _taken = [];

    /// <summary>Only commands with this option are completed.</summary>
    public Option<string?> FileOption { get; } = new("--config")
    {
        Description = "JSON file with options, such as {\"HeartbeatMs\": 500}. Environment variables, such as SIMGRAPH_HEARTBEAT_MS, "
            + "override it, and the command line overrides both.",
    };

    public IReadOnlyDictionary<string, LogLevel> CategoryLevels => _levels;

    /// <summary>Unknown variables are not errors, because other programs share the environment.</summary>
    public IReadOnlyList<string> UnknownVariables => _unknown;

    /// <summary>A suffix for error messages that lists the options taken from sources other than the command line.</summary>
    public string Origins => string.Concat(
        _taken.GroupBy(static taken => taken.Source, static taken => taken.Option.Name)
            .Select(static source => $" (from {source.Key}: {string.Join(", ", source)})"));

    /// <summary>Parses the completed command line. Call it only once.</summary>
    /// <exception cref="FormatException">The file cannot be read or has an unknown key, or a setting has the wrong type.</exception>
    public ParseResult Parse(Command root, string[] arguments)
    {
        ParseResult given = root.Parse(arguments);
        Command command = given.CommandResult.Command;
        bool asksForInformation = root.Options.Any(option => option.Action is not null && IsGiven(given, option));
        if (asksForInformation || !command.Options.Contains(FileOption))
        {
            return given;
        }

        // An option that lacks its value would consume the first added argument.
        if (command.Options.FirstOrDefault(option => IsGiven(given, option) && given.GetResult(option)!.Errors.Any()) is { } wrong)
        {
            throw new FormatException(given.GetResult(wrong)!.Errors.First().Message);
        }

        Take(SettingsSource.OfEnvironment(variables), given);
        if ((given.GetValue(FileOption) ?? variables["CONFIG"]) is { } path)
        {
            Take(SettingsSource.OfFile(path), given);
        }

        return root.Parse(
            [.. arguments, .. _taken.SelectMany(static taken => taken.Values.Select(value => $"{taken.Option.Name}={value}"))]);
    }

    private void Take(SettingsSource source, ParseResult given)
    {
        Option[] options =
            [.. given.CommandResult.Command.Options.Where(option => option.Action is null && !(source.IsFile && option == FileOption))];
        var seen = new HashSet<Option>();
        foreach (IConfigurationSection setting in source.Settings)
        {
            string location = source.Locate(setting);
            if (Array.Find(options, option => Normalize(option.Name) == Normalize(setting.Path)) is { } option)
            {
                string[] values = seen.Add(option)
                    ? SettingValues.Read(setting, option, location)
                    : throw new FormatException($"{location}: {option.Name} is set twice, under different names");
                if (!IsGiven(given, option) && !_taken.Exists(taken => taken.Option == option))
                {
                    _taken.Add((source.Name, option, values));
                }
            }
            else if (setting.Path.Equals(LevelsPath + setting.Key, StringComparison.OrdinalIgnoreCase))
            {
                _levels.TryAdd(setting.Key, setting.Key.AsSpan().Count('*') <= 1
                    ? SettingValues.ReadName<LogLevel>(setting.Value, location)
                    : throw new FormatException($"{location}: a category may have one wildcard at most"));
            }
            else if (source.IsFile)
            {
                throw new FormatException(
                    $"{location}: unknown key; the keys are {string.Join(", ", options.Select(KeyOf))} and {LevelsPath}CATEGORY");
            }
            else
            {
                _unknown.Add(location);
            }
        }
    }

    private static bool IsGiven(ParseResult parsed, Option option) => parsed.GetResult(option) is { Implicit: false };

    private static string Normalize(string key) => string.Concat(key.Where(static c => c is not ('-' or '_'))).ToUpperInvariant() switch
    {
        "LOGGING:LOGLEVEL:DEFAULT" => "LOGLEVEL",
        "LOGGING:CONSOLE:FORMATTERNAME" => "LOGFORMAT",
        var other => other,
    };

    private static string KeyOf(Option option) => string.Concat(
        option.Name.Split('-', StringSplitOptions.RemoveEmptyEntries).Select(static word => char.ToUpperInvariant(word[0]) + word[1..]));
}
