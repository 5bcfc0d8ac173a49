// A table that asked an object for its hash code would change the hash codes that the program gets, so a run with it would differ from one
// without. This one uses addresses, and computes them again after each garbage collection.

using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Interception.Races.Detection;

namespace SimGraph.Simulation.Interception.Races;

/// <summary>Attaches values to objects without the program noticing. Use it only outside the simulation.</summary>
internal sealed class AddressTable<T> : IObjectTable<T>, IDisposable
    where T : class
{
    private readonly List<(WeakGCHandle<object> Subject, T Value)> _entries = [];
    private readonly Dictionary<nint, T> _byAddress = [];
    private int _collections = -1;

    public IEnumerable<T> Values => _entries.Select(static entry => entry.Value);

    public T? Find(object subject)
    {
        // Another thread can start a collection at any moment.
        while (true)
        {
            _byAddress.TryGetValue(AddressOf(subject), out T? value);
            if (GC.CollectionCount(0) == _collections)
            {
                return value;
            }

            Rebuild();
        }
    }

    public void Add(object subject, T value)
    {
        _entries.Add((new WeakGCHandle<object>(subject), value));
        _byAddress[AddressOf(subject)] = value;
    }

    public void Dispose()
    {
        _entries.ForEach(static entry => entry.Subject.Dispose());
        _entries.Clear();
        _byAddress.Clear();
    }

    private static nint AddressOf(object subject) => Unsafe.As<object, nint>(ref subject);

    private void Rebuild()
    {
        _byAddress.Clear();
        _collections = GC.CollectionCount(0);
        _entries.RemoveAll(entry =>
        {
            if (entry.Subject.TryGetTarget(out object? subject))
            {
                _byAddress[AddressOf(subject)] = entry.Value;
                return false;
            }

            entry.Subject.Dispose();
            return true;
        });
    }
}
