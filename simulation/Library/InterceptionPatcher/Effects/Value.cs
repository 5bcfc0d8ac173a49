namespace SimGraph.InterceptionPatcher.Effects;

/// <summary>What the analysis knows about a value on the stack or in a variable.</summary>
/// <param name="Path">The part of the analyzed object that the value is or points to; null for anything else.</param>
/// <param name="Source">The part from which a number was loaded, or to which a new object refers.</param>
/// <param name="IsComputed">Whether the value differs from its source, as <c>_count + 1</c> does.</param>
/// <param name="IsFromCaller">Whether the value depends on an argument of the outermost call, which a cached result does not.</param>
internal readonly record struct Value(string? Path = null, string? Source = null, bool IsComputed = false, bool IsFromCaller = false)
{
    /// <summary>Known for a constant argument, as in <c>GetGrouping(key, create: false)</c>.</summary>
    public bool? IsTrue { get; init; }

    /// <summary>For a place that may hold either value.</summary>
    public Value Or(Value other) =>
        new(Path ?? other.Path, Source ?? other.Source, IsComputed || other.IsComputed, IsFromCaller || other.IsFromCaller);
}
