using System.Reflection;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>A <see cref="MemberUse"/> for one loaded type, with the fields that lead to each inner object.</summary>
internal sealed record CallPlan(ObjectUse Use, params (FieldInfo[] Path, string Key)[] Calls)
{
    public static CallPlan None { get; } = new(ObjectUse.None);

    /// <summary>Whether its calls count as reads, because what a getter changes is a cache.</summary>
    public bool IsGetter { get; init; }
}
