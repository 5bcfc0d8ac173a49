using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>One static field of one process.</summary>
/// <param name="owner">The handle of its class.</param>
/// <param name="hash">The hash of its name.</param>
/// <param name="memory">Its memory, as an array with one element; null if the real field applies.</param>
internal sealed class StaticCell(nint owner, long hash, Array? memory)
{
    // Each process compares the fields of the user's classes, so that must cost little even for a large table.
    private const int Depth = 2, PartsMax = 200;

    private object?[]? _initial;

    public nint Class => owner;

    public long Hash => hash;

    public Array? Value => memory;

    /// <summary>Whether the field has another value than at <see cref="KeepAsInitial"/>, or its object has other contents.</summary>
    public bool HasChanged => _initial is { } initial && Read() is var now
        && !(initial.Length == now.Length && initial.Zip(now).All(static pair => RuntimeHelpers.Equals(pair.First, pair.Second)));

    public void KeepAsInitial() => _initial = Read();

    private static IEnumerable<object?> PartsOf(object? value, int depth) =>
        (depth == 0 ? [] : ContentsOf(value).SelectMany(part => PartsOf(part, depth - 1))).Prepend(CollectionSize.Of(value)).Prepend(value);

    // The objects of .NET and of packages change their fields when they are only used, as a regular expression does.
    private static IEnumerable<object?> ContentsOf(object? value) => value switch
    {
        StringBuilder text => [text.Length],
        Array items when items.GetType().GetElementType() is { IsPointer: false, IsFunctionPointer: false } => items.Cast<object?>(),
        IEnumerable items when CollectionSize.Of(items) > 0 => items.Cast<object?>(),
        not (null or ValueType or Delegate) when CodeOwners.IsOfUser(value.GetType().Assembly) => value.GetType()
            .GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(static field => field.FieldType is { IsPointer: false, IsFunctionPointer: false })
            .Select(field => field.GetValue(value)),
        _ => [],
    };

    private object?[] Read()
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        return [.. PartsOf(memory!.GetValue(0), Depth).Take(PartsMax)];
    }
}
