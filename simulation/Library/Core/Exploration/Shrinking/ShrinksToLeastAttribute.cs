namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>
/// Marks a number or time in a plan that shrinks towards a minimum, such as the number of machines. Unmarked values shrink towards their
/// default.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ShrinksToLeastAttribute(long least = 0) : Attribute
{
    /// <summary>The smallest valid value; in milliseconds for a time.</summary>
    public long Least => least;
}
