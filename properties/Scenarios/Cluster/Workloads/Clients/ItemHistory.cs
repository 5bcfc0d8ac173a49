using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>Tracks the items that one client creates and deletes, and checks which of them must, may and must not exist.</summary>
internal sealed class ItemHistory(World world, int owner, ClientHistory clients)
{
    private readonly List<Item> _items = [];
    private readonly Dictionary<ulong, int> _byNode = [];
    private readonly List<int> _present = [];

    /// <summary>The number of items that certainly exist, and whose deletion has not begun.</summary>
    public int PresentCount => _present.Count;

    /// <summary>Returns the number of the new item.</summary>
    public int BeginCreate()
    {
        _items.Add(new Item());
        return _items.Count - 1;
    }

    public void Created(int number, ElementId node)
    {
        _items[number].Node = node;
        _items[number].State = ItemState.Present;
        _byNode.Add(node.Value, number);
        _present.Add(number);
    }

    public void NotCreated(int number) => _items[number].State = ItemState.Absent;

    /// <summary>Selects an existing item, and marks it as being deleted.</summary>
    public (int Number, ElementId Node) BeginDelete(int ordinal)
    {
        int number = _present[ordinal];
        _present[ordinal] = _present[^1];
        _present.RemoveAt(_present.Count - 1);
        _items[number].State = ItemState.Deleting;
        return (number, _items[number].Node!.Value);
    }

    public void Deleted(int number) => _items[number].State = ItemState.Absent;

    public void NotDeleted(int number)
    {
        _items[number].State = ItemState.Present;
        _present.Add(number);
    }

    /// <summary>Checks the items that the owner reads between two of its operations.</summary>
    public void CheckRead(IReadOnlyList<ElementId> nodes)
    {
        int present = 0;
        foreach (ElementId node in nodes)
        {
            if (_byNode.TryGetValue(node.Value, out int number))
            {
                present += _items[number].State == ItemState.Present ? 1 : 0;
                CheckNotAbsent(number);
            }
        }

        if (present != PresentCount)
        {
            IEnumerable<string> missing = _present.Select(number => _items[number].Node!.Value).Except(nodes).Select(node => $"#{node}");
            Fail(
                "history.acknowledged-write-lost",
                $"a read of the neighbours returned {present} of the {PresentCount} items whose creation was acknowledged before it began; "
                    + $"it lacks {string.Join(", ", missing.Take(3))}");
        }
    }

    /// <summary>Checks the final graph for lost, duplicated, deleted and unknown items.</summary>
    public void Audit(IEnumerable<(int Number, ElementId Node)> found)
    {
        var seen = new SortedSet<int>();
        foreach ((int number, ElementId node) in found)
        {
            if (number < 0 || number >= _items.Count)
            {
                Fail("history.invented", $"item {number} is there, but was never sent");
                return;
            }

            if (!seen.Add(number))
            {
                string item = TextOf(number);
                Fail("history.applied-twice", $"{item} is there twice, but was requested once", repeated: item);
            }

            CheckNotAbsent(number);
            if (_items[number].Node is { } known && known != node)
            {
                Fail("history.changed-identity", $"item {number} was acknowledged as node {known}, but is {node}");
            }
        }

        for (int number = 0; number < _items.Count; number++)
        {
            if (_items[number].State == ItemState.Present && !seen.Contains(number))
            {
                Fail("history.acknowledged-write-lost", $"item {number} was acknowledged as #{_items[number].Node} and is gone");
            }
        }
    }

    private void CheckNotAbsent(int number)
    {
        if (_items[number].State == ItemState.Absent)
        {
            (string message, string? repeated) = _items[number].Node is { } node
                ? ($"#{node} is there, although its deletion was acknowledged", null)
                : ($"item {number} is there, although its creation was reported as not applied", TextOf(number));
            Fail("history.came-back", message, repeated);
        }
    }

    private string TextOf(int number) =>
        $"{WorkloadHistory.ItemLabel} {{{WorkloadHistory.NumberKey}={number}, {WorkloadHistory.OwnerKey}={owner}}}";

    private void Fail(string check, string message, string? repeated = null)
    {
        message = $"items of c{owner + 1}: {message}";
        world.Fail(repeated is null ? new Violation(ViolationClass.Safety, check, message) : clients.WithRepeats(check, message, repeated));
    }

    private enum ItemState
    {
        Creating,
        Present,
        Deleting,
        Absent,
    }

    private sealed class Item
    {
        public ItemState State { get; set; } = ItemState.Creating;

        public ElementId? Node { get; set; }
    }
}
