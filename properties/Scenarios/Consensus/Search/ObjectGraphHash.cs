using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Choices;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus.Search;

/// <summary>Hashes acyclic objects over all their fields, so that a new field of the core cannot be forgotten.</summary>
internal sealed class ObjectGraphHash
{
    private readonly Dictionary<Type, FieldInfo[]> _fields = [];

    public ulong Of(object? value) => value switch
    {
        ulong number => number,
        int number => (ulong)number,
        bool flag => flag ? 1UL : 0,
        long number => (ulong)number,
        double number => BitConverter.DoubleToUInt64Bits(number),
        string text => StableHash.Of(text),

        // These are constant, caches, or buffers whose content has already been consumed.
        null or ValueTuple<LogEntry, Membership> or ConsensusOptions or Ready or Random or IProbes => ulong.MaxValue,
        IConvertible small => (ulong)small.ToInt64(CultureInfo.InvariantCulture),
        ReadOnlyMemory<byte> bytes => StableHash.Of(Convert.ToHexString(bytes.Span)),
        IDictionary pairs => OfUnordered(pairs),
        IEnumerable items => OfSequence(items),
        _ => OfFields(value),
    };

    public ulong OfUnordered(IEnumerable items)
    {
        ulong hash = 0;
        foreach (object item in items)
        {
            hash += Of(item);
        }

        return hash;
    }

    /// <summary>Folds a 128-bit product, which mixes all bits with one multiplication. Searches spend much of their time here.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Append(ulong hash, ulong value)
    {
        ulong high = Math.BigMul((hash + 0x9E3779B97F4A7C15) ^ (value * 0xBF58476D1CE4E5B9), 0x94D049BB133111EB, out ulong low);
        return high ^ low;
    }

    private ulong OfSequence(IEnumerable items)
    {
        ulong hash = 0;
        foreach (object item in items)
        {
            hash = Append(hash, Of(item));
        }

        return hash;
    }

    private ulong OfFields(object value)
    {
        Type type = value.GetType();
        if (!_fields.TryGetValue(type, out FieldInfo[]? fields))
        {
            _fields[type] = fields = type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic);
        }

        ulong hash = 0;
        foreach (FieldInfo field in fields)
        {
            hash = Append(hash, Of(field.GetValue(value)));
        }

        return hash;
    }
}
