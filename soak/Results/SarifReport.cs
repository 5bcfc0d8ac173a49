using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Judging.Rules;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>SARIF 2.1.0 with a result for each finding. Decision 56 explains what it omits.</summary>
internal sealed class SarifReport(RepositoryPaths paths)
{
    private const string Schema = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";
    private const int LocationsMax = 10;

    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    public string Write(SearchResults results)
    {
        var driver = new JsonObject
        {
            ["name"] = "SimGraph",
            ["version"] = typeof(SarifReport).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion,
            ["rules"] = new JsonArray([.. results.Findings.Select(RuleIdOf).Distinct().Select(RuleOf)]),
        };
        var run = new JsonObject
        {
            ["tool"] = new JsonObject { ["driver"] = driver },
            ["invocations"] = new JsonArray(InvocationOf(results)),
            ["results"] = new JsonArray([.. results.Findings.Select(ResultOf)]),
        };
        return new JsonObject { ["$schema"] = Schema, ["version"] = "2.1.0", ["runs"] = new JsonArray(run) }.ToJsonString(Indented);
    }

    private static string RuleIdOf(Finding finding) => SafeText.Of(finding.Rule);

    private static JsonObject RuleOf(string id)
    {
        if (RequestRules.All.FirstOrDefault(one => one.Name == id) is not { } rule)
        {
            return new JsonObject { ["id"] = id, ["help"] = Message("The command in the finding's last lines reproduces it.") };
        }

        return new JsonObject
        {
            ["id"] = id,
            ["shortDescription"] = Message(id),
            ["fullDescription"] = Message(rule.Claim),
            ["help"] = Message($"{rule.Repair} SimGraph's manual has an example: docs/reference/rules.md#{id}"),
        };
    }

    private static JsonObject InvocationOf(SearchResults results)
    {
        var invocation = new JsonObject { ["executionSuccessful"] = results.Shortcoming is null };
        JsonObject[] notifications =
        [
            .. results.Shortcoming is { } reason ? new[] { Notification("error", reason) } : [],
            .. results.Gaps.Select(static gap => Notification("warning", $"Not checked: {gap}")),
        ];
        if (notifications is not [])
        {
            invocation["toolExecutionNotifications"] = new JsonArray(notifications);
        }

        return invocation;
    }

    private static JsonObject Notification(string level, string text) => new() { ["level"] = level, ["message"] = Message(text) };

    // Even in plain text, SARIF reads {0} as a placeholder, and [text](target) as a link.
    private static JsonObject Message(string text) => new()
    {
        ["text"] = SafeText.Of(text)
            .Replace("{", "{{", StringComparison.Ordinal)
            .Replace("}", "}}", StringComparison.Ordinal)
            .Replace("](", "] (", StringComparison.Ordinal),
    };

    private static JsonObject LocationOf(string path, int? line)
    {
        string escaped = string.Join('/', path.Split('/').Select(Uri.EscapeDataString));
        var place = new JsonObject
        {
            ["artifactLocation"] = Path.IsPathRooted(path)
                ? new JsonObject { ["uri"] = new Uri(path).AbsoluteUri }
                : new JsonObject { ["uri"] = escaped, ["uriBaseId"] = "%SRCROOT%" },

            // The action's annotations need the path without escapes.
            ["properties"] = new JsonObject { ["path"] = path },
        };
        if (line is not null)
        {
            place["region"] = new JsonObject { ["startLine"] = line };
        }

        return new JsonObject { ["physicalLocation"] = place };
    }

    private JsonObject ResultOf(Finding finding)
    {
        // GitHub refuses a whole file if one result has no location.
        JsonObject[] locations =
        [
            .. finding.Locations.DistinctBy(static one => (one.Path, one.Line)).Take(LocationsMax)
                .Select(one => LocationOf(paths.Of(one.Path), one.Line))
                .DefaultIfEmpty(LocationOf(paths.WorkingFolder, line: null)),
        ];
        return new JsonObject
        {
            ["ruleId"] = RuleIdOf(finding),
            ["level"] = Finding.LabelOf(finding.Rank),
            ["message"] = Message(FindingExcerpt.Of(finding)),
            ["locations"] = new JsonArray(locations[0]),
            ["relatedLocations"] = new JsonArray([.. locations.Skip(1)]),
            ["partialFingerprints"] = new JsonObject { [Fingerprint.Version] = Fingerprint.Of(finding) },
        };
    }
}
