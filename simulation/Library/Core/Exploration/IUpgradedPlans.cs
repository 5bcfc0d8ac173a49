using System.Text.Json.Nodes;

namespace SimGraph.Simulation.Exploration;

/// <summary>A scenario whose plans had another form in an earlier release.</summary>
internal interface IUpgradedPlans
{
    /// <summary>Returns a stored plan of any release in the current form.</summary>
    JsonObject Upgrade(JsonObject stored);
}
