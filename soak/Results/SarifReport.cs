// Accepted findings are omitted, because GitHub shows suppressed results as open alerts. GitHub refuses a file if a result has no
// location, so a finding without a source line is located at the working folder. A fingerprint is the hash of a baseline's entry without
// its severity, so it contains no line and no seed.
//
// A finding has at most ten locations.

using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>SARIF 2.1.0 with a result for each finding, within <see cref="GitHubLimits"/>.</summary>
internal sealed class SarifReport(RepositoryPaths paths)
{
    private const string Schema = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    private readonly Dictionary<string, string[]> _sources = [];

    public string Write(SearchResults results)
    {
        // The writer escapes all but ASCII, so a character is a byte. Errors come first, so warnings are the first to go.
        int count = Math.Min(results.Findings.Count, GitHubLimits.Results);
        string text = Write(results, count);
        while (text.Length > GitHubLimits.SarifBytes)
        {
            count = (int)((long)count * GitHubLimits.SarifBytes / text.Length);
            text = Write(results, count);
        }

        return text;
    }

    private static JsonObject RuleOf(SarifRule rule) => new()
    {
        ["id"] = rule.Id,
        ["shortDescription"] = Message(rule.Title),
        ["fullDescription"] = Message(rule.Description),
        ["help"] = Message(rule.Help),
    };

    private static JsonObject InvocationOf(SearchResults results, int omitted)
    {
        var invocation = new JsonObject { ["executionSuccessful"] = results.Shortcoming is null };
        if (results.Failure is { } failure)
        {
            invocation["exitCode"] = failure.ExitCode;
        }

        string rest = $"{omitted} more findings exceed the limits of code scanning. --junit lists them.";
        JsonObject[] notifications =
        [
            .. results.Shortcoming is { } reason ? new[] { Notification("error", reason) } : [],
            .. omitted > 0 ? new[] { Notification("warning", rest) } : [],
            .. results.Gaps.Select(static gap => Notification("warning", $"Not checked: {gap}")),
        ];
        if (notifications is not [])
        {
            invocation["toolExecutionNotifications"] = new JsonArray(notifications);
        }

        return invocation;
    }

    private static JsonObject Notification(string level, string text) => new() { ["level"] = level, ["message"] = Message(text) };

    // Even in plain text, SARIF reads [text](target) as a link, and {0} as a placeholder. A reader removes the doubled braces again.
    private static JsonObject Message(string text) => new()
    {
        ["text"] = FindingExcerpt.Of(SafeText.Of(text).Replace("](", "] (", StringComparison.Ordinal), GitHubLimits.MessageLength)
            .Replace("{", "{{", StringComparison.Ordinal)
            .Replace("}", "}}", StringComparison.Ordinal),
    };

    private static JsonObject PlaceOf(string path, int line, string text)
    {
        string escaped = string.Join('/', path.Split('/').Select(Uri.EscapeDataString));
        int end = text.TrimEnd().Length;
        return new JsonObject
        {
            ["artifactLocation"] = Path.IsPathRooted(path)
                ? new JsonObject { ["uri"] = new Uri(path).AbsoluteUri }
                : new JsonObject { ["uri"] = escaped, ["uriBaseId"] = "%SRCROOT%" },
            ["region"] = new JsonObject
            {
                ["startLine"] = line,
                ["startColumn"] = end - text.Trim().Length + 1,
                ["endLine"] = line,
                ["endColumn"] = end + 1,
            },
        };
    }

    private string Write(SearchResults results, int count)
    {
        Finding[] findings = [.. results.Findings.Take(count)];
        var driver = new JsonObject
        {
            ["name"] = "SimGraph",
            ["version"] = typeof(SarifReport).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion,
            ["rules"] = new JsonArray([.. findings.Select(SarifRule.Of).DistinctBy(static rule => rule.Id).Select(RuleOf)]),
        };
        var run = new JsonObject
        {
            ["tool"] = new JsonObject { ["driver"] = driver },
            ["invocations"] = new JsonArray(InvocationOf(results, omitted: results.Findings.Count - count)),
            ["columnKind"] = "utf16CodeUnits",
            ["results"] = new JsonArray([.. findings.Select(ResultOf)]),
        };
        return new JsonObject { ["$schema"] = Schema, ["version"] = "2.1.0", ["runs"] = new JsonArray(run) }.ToJsonString(Indented);
    }

    private JsonObject ResultOf(Finding finding)
    {
        // GitHub refuses a whole file if one result has no location, and requires a region in each.
        JsonObject[] locations =
        [
            .. finding.Locations.DistinctBy(static one => (one.Path, one.Line)).Take(GitHubLimits.LocationsOfResult).Select(PlaceOf)
                .DefaultIfEmpty(PlaceOf(paths.WorkingFolder, line: 1, text: string.Empty))
                .Select(static place => new JsonObject { ["physicalLocation"] = place }),
        ];
        var result = new JsonObject
        {
            ["ruleId"] = SarifRule.Of(finding).Id,
            ["level"] = Finding.LabelOf(finding.Rank),
            ["message"] = Message(finding.ToString()),
            ["locations"] = new JsonArray(locations[0]),
            ["relatedLocations"] = new JsonArray([.. locations.Skip(1)]),
            ["partialFingerprints"] = new JsonObject { [Fingerprint.Version] = Fingerprint.Of(finding) },
        };
        if (finding.Basis is { } basis)
        {
            result["properties"] = new JsonObject { ["witnessed"] = basis.IsWitnessed, ["basis"] = basis.Sentence };
        }

        return result;
    }

    private JsonObject PlaceOf(SourceLocation location)
    {
        string path = paths.Of(location.Path);
        int line = Math.Max(1, location.Line);
        JsonObject place = PlaceOf(path, line, LinesOf(location.Path).ElementAtOrDefault(line - 1) ?? string.Empty);

        // The action's annotations need the path without escapes. Its absence tells them that the place is no source line.
        place["properties"] = new JsonObject { ["path"] = path };
        return place;
    }

    private string[] LinesOf(string path)
    {
        try
        {
            return _sources.TryGetValue(path, out string[]? lines) ? lines : _sources[path] = File.ReadAllLines(path);
        }
        catch (Exception exception) when (OutputFile.IsFailure(exception))
        {
            return _sources[path] = [];
        }
    }
}
