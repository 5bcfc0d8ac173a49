namespace SimGraph.Hosting.Linux;

/// <summary>The descriptors of a process. Each holds one of the <see cref="OpenFile.References"/> of its file.</summary>
/// <param name="first">The lowest number of a new descriptor. Those between 2 and this one are real.</param>
internal sealed class DescriptorTable(int first)
{
    private readonly Dictionary<int, (OpenFile File, bool ClosesOnExec)> _open = [];
    private int _takenBelow;

    /// <summary>Takes over one reference, and returns the lowest free number.</summary>
    public int Add(OpenFile file, bool closesOnExec = false)
    {
        _takenBelow = Math.Max(_takenBelow, first);
        while (!_open.TryAdd(_takenBelow, (file, closesOnExec)))
        {
            _takenBelow++;
        }

        return _takenBelow++;
    }

    /// <summary>Takes over one reference, for a number that is free.</summary>
    public void Put(int number, OpenFile file, bool closesOnExec = false) => _open.Add(number, (file, closesOnExec));

    public T? Get<T>(int number)
        where T : OpenFile => _open.GetValueOrDefault(number).File as T;

    /// <summary>Returns an errno, or 0.</summary>
    public ValueTask<int> CloseAsync(int number)
    {
        if (!_open.Remove(number, out (OpenFile File, bool ClosesOnExec) entry))
        {
            return new(ErrorNumber.BadDescriptor);
        }

        _takenBelow = Math.Min(_takenBelow, number);
        return --entry.File.References == 0 ? entry.File.CloseAsync() : default;
    }

    /// <summary>Closes the descriptors at an <c>execve</c>, or all of them at an exit.</summary>
    public async ValueTask CloseAllAsync(bool isExec)
    {
        foreach (int number in _open.Where(entry => entry.Value.ClosesOnExec || !isExec).Select(static entry => entry.Key).Order().ToList())
        {
            await CloseAsync(number);
        }
    }

    /// <summary>Returns the table of a child process.</summary>
    public DescriptorTable Fork()
    {
        var copy = new DescriptorTable(first);
        foreach ((int number, (OpenFile file, bool closesOnExec)) in _open)
        {
            file.References++;
            copy.Put(number, file, closesOnExec);
        }

        return copy;
    }
}
