// A recording has no secrets. A scenario gets its own while it draws a plan, and shrinking only removes parts of that plan. So a replay
// draws the plan of the seed again, and takes them from there.

using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Exploration;

/// <summary>Converts between the plan of any scenario and the text that its recordings store.</summary>
internal static class RecordedPlan
{
    private const string Mark = SecretValues.ReferenceMark;

    public static string Write(IScenario scenario, object plan)
    {
        if (scenario is ISecretPlans own)
        {
            return PlanText.Write(own.Conceal(plan));
        }

        string text = PlanText.Write(plan);
        JsonNode root = JsonNode.Parse(text)!;
        (JsonNode Node, string Reference)[] secrets = SecretsIn(root);
        Array.ForEach(secrets, static secret => secret.Node.ReplaceWith(JsonValue.Create(secret.Reference)));
        return secrets is [] ? text : root.ToJsonString();
    }

    /// <exception cref="UsageException">The plan is of another type, or a secret is missing.</exception>
    public static object Read(IPlannedScenario scenario, RunArtifact recording)
    {
        string text = scenario is IUpgradedPlans upgraded ? Upgrade(upgraded, recording.Plan!) : recording.Plan!;
        if (scenario is ISecretPlans own)
        {
            return own.Reveal(PlanText.Read(text, scenario.PlanType));
        }

        if (!text.Contains(Mark, StringComparison.Ordinal))
        {
            return PlanText.Read(text, scenario.PlanType);
        }

        JsonNode root = JsonNode.Parse(text)!;
        var request = new ScenarioRequest { Seed = recording.Seed, Profile = recording.Profile };
        (JsonNode Node, string Reference)[] drawn = SecretsIn(JsonNode.Parse(PlanText.Write(scenario.Plan(request))));
        foreach (JsonNode node in TextsIn(root).Where(static one => $"{one}".StartsWith(Mark, StringComparison.Ordinal)).ToArray())
        {
            // A secret that has been changed since then replaces the recorded one.
            node.ReplaceWith(
                drawn.Where(one => NameOf(one.Node) == NameOf(node)).OrderBy(one => one.Reference != $"{node}")
                    .Select(static one => one.Node.DeepClone()).FirstOrDefault()
                ?? throw new UsageException(
                    $"a recording has no secret values; set the variables and settings for '{NameOf(node)}' as in the recorded run"));
        }

        return PlanText.Read(root.ToJsonString(), scenario.PlanType);
    }

    /// <summary>Returns what a recording has in place of a secret. One byte notices another value, but cannot confirm a guess.</summary>
    public static string ReferenceTo(string name, string value) => $"{Mark}{name} {CheckOf(value)}}}";

    public static string CheckOf(string value) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(value)), 0, 1);

    private static string Upgrade(IUpgradedPlans scenario, string text) =>
        scenario.Upgrade((JsonObject)PlanText.Read(text, typeof(JsonObject))).ToJsonString();

    private static (JsonNode Node, string Reference)[] SecretsIn(JsonNode? plan)
    {
        SecretValues secrets = LocalSecrets.OfProcess;
        return [.. TextsIn(plan).Where(text => secrets.HideIn(NameOf(text), $"{text}") != $"{text}")
            .Select(static text => (text, ReferenceTo(NameOf(text), $"{text}")))];
    }

    private static IEnumerable<JsonNode> TextsIn(JsonNode? node) => node switch
    {
        JsonObject record => record.SelectMany(static property => TextsIn(property.Value)),
        JsonArray list => list.SelectMany(TextsIn),
        _ => node?.GetValueKind() == JsonValueKind.String ? [node] : [],
    };

    private static string NameOf(JsonNode node) =>
        node.Parent is JsonArray list ? NameOf(list) : node.Parent is null ? string.Empty : node.GetPropertyName();
}
