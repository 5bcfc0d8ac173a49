using Mono.Cecil;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.InterceptionPatcher.Effects;

/// <summary>One thing that a method does with its object.</summary>
/// <param name="Kind">What it does.</param>
/// <param name="Path">The part of the object, as a <see cref="FieldPath"/>.</param>
/// <param name="Member">For a call on an inner object: the <see cref="MethodKey"/> of what it uses.</param>
internal readonly record struct MethodEffect(EffectKind Kind, string Path = FieldPath.Self, string Member = "")
{
    /// <summary>For <see cref="EffectKind.ChangeInner"/>: the class that declares the called method.</summary>
    public TypeDefinition? Inner { get; init; }
}
