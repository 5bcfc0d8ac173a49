namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Marks a property of a plan that says what is tested, and not what happens to it: a smaller plan has the same.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class KeptInShrinkingAttribute : Attribute;
