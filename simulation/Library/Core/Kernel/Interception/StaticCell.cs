using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>One static field of one process.</summary>
/// <param name="owner">The handle of its class.</param>
/// <param name="hash">The hash of its name.</param>
/// <param name="memory">Its memory, as an array with one element; null if the real field applies.</param>
internal sealed class StaticCell(nint owner, long hash, Array? memory)
{
    private (object? Value, int Count)? _initial;

    public nint Class => owner;

    public long Hash => hash;

    public Array? Value => memory;

    /// <summary>Whether the field has another value than at <see cref="KeepAsInitial"/>, or its collection another size.</summary>
    public bool HasChanged => _initial is var (value, count) && Read() is var now
        && !(RuntimeHelpers.Equals(value, now.Value) && count == now.Count);

    public void KeepAsInitial() => _initial = Read();

    private (object? Value, int Count) Read()
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        object? value = memory!.GetValue(0);
        return (value, CollectionSize.Of(value));
    }
}
