using SimGraph.Rules.Coverage;

namespace SimGraph.Hosting.Driver.Systems.Aspire;

/// <summary>What has been read from an AppHost.</summary>
/// <param name="Resources">Its resources.</param>
/// <param name="Gaps">What could not be read from its version of Aspire.</param>
internal sealed record AppModel(AppResource[] Resources, params CoverageGap[] Gaps);
