// The ready continuations in the order in which they became ready, for a choice source that picks one at every step. Taking one shifts the
// later ones down by one, so a strategy can keep its own data in a parallel list: new items are appended, and only the picked item is
// removed.

namespace SimGraph.Simulation.Kernel;

/// <summary>The ready continuations, oldest first. A strategy may read the list only during its pick.</summary>
internal sealed class ReadyList
{
    private ReadyItem[] _items = new ReadyItem[16];

    internal ReadyList()
    {
    }

    /// <summary>How many continuations are ready.</summary>
    public int Count { get; private set; }

    /// <summary>Returns the number of the task that owns a continuation. Tasks are numbered from 0 in creation order.</summary>
    public int TaskAt(int position) => At(position).Task.Number;

    /// <summary>The index of the machine that a continuation belongs to. Continuations of different machines share no memory.</summary>
    public int MachineAt(int position) => At(position).Task.Incarnation.Machine.Index;

    internal void Add(in ReadyItem item)
    {
        if (Count == _items.Length)
        {
            Array.Resize(ref _items, Count * 2);
        }

        _items[Count++] = item;
    }

    internal ReadyItem Take(int position)
    {
        ReadyItem item = At(position);
        Count--;
        Array.Copy(_items, position + 1, _items, position, Count - position);
        _items[Count] = default;
        return item;
    }

    private ref readonly ReadyItem At(int position)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)position, (uint)Count, nameof(position));
        return ref _items[position];
    }
}
