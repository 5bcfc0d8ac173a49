using SimGraph.Regression.Databases;

namespace SimGraph.Regression.Ownership;

/// <summary>What the test's requests have changed. A search undoes only that, and so keeps what others have written between them.</summary>
internal sealed class RequestJournal
{
    private readonly List<(string Database, Snapshot.Difference Rows)> _changes = [];

    /// <summary>Adds the changes of a request, and returns their position.</summary>
    public int Add(List<(string Database, Snapshot.Difference Rows)> changes, bool keepsEarlier)
    {
        if (!keepsEarlier)
        {
            _changes.Clear();
        }

        int position = _changes.Count;
        _changes.AddRange(changes);
        return position;
    }

    /// <summary>Returns the changes from a position on, latest first.</summary>
    public IEnumerable<(string Database, Snapshot.Difference Rows)> Since(int position) => _changes.Skip(position).Reverse();
}
