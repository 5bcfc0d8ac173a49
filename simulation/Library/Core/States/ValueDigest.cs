using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.States;

/// <summary>Two hashes of a value. They are equal unless it has a set whose order a step could observe.</summary>
/// <param name="Content">Ignores the order of sets and dictionaries.</param>
/// <param name="Order">Includes that order, where it follows from earlier insertions and not from hash codes.</param>
internal readonly record struct ValueDigest(ulong Content, ulong Order)
{
    public static ValueDigest Of(ulong number) => new(number, number);

    public static ValueDigest Of(long number) => Of((ulong)number);

    public static ValueDigest Of(string text) => Of(StableHash.Of(text));

    /// <summary>Appends a part to a sequence.</summary>
    public ValueDigest Then(ValueDigest part) => new(StableHash.Combine(Content, part.Content), StableHash.Combine(Order, part.Order));

    /// <summary>Adds a part to a set.</summary>
    public ValueDigest Plus(ValueDigest part) => new(Content + StableHash.Mix(part.Content), Order + StableHash.Mix(part.Order));
}
