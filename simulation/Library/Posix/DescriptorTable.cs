namespace SimGraph.Posix;

/// <summary>The descriptors of a process. Each holds one of the <see cref="OpenFile.References"/> of its file.</summary>
/// <param name="first">The lowest number after those of real descriptors.</param>
/// <param name="firstReal">The lowest number of a real descriptor.</param>
internal sealed class DescriptorTable(int first, int firstReal = 3)
{
    private readonly Dictionary<int, (OpenFile File, bool ClosesOnExec)> _open = [];
    private int _takenBelow;

    /// <summary>RLIMIT_NOFILE: the numbers of new descriptors must be below this one.</summary>
    public int Limit { get; set; } = 65_536;

    public bool IsFull => FirstFree() >= Limit;

    /// <summary>The lowest free number that is not below <paramref name="lowest"/>.</summary>
    public int FirstFree(int lowest = 0)
    {
        _takenBelow = Math.Max(_takenBelow, first);
        while (_open.ContainsKey(_takenBelow))
        {
            _takenBelow++;
        }

        int number = lowest < firstReal ? Math.Max(lowest, 0) : Math.Max(lowest, _takenBelow);
        while (_open.ContainsKey(number))
        {
            number = number + 1 == firstReal ? _takenBelow : number + 1;
        }

        return number;
    }

    /// <summary>Takes over one reference, and returns the lowest free number.</summary>
    public int Add(OpenFile file, bool closesOnExec = false)
    {
        int number = FirstFree();
        Put(number, file, closesOnExec);
        return number;
    }

    /// <summary>Takes over one reference, for a number that is free.</summary>
    public void Put(int number, OpenFile file, bool closesOnExec = false) => _open.Add(number, (file, closesOnExec));

    public T? Get<T>(int number)
        where T : OpenFile => _open.GetValueOrDefault(number).File as T;

    /// <summary>The open numbers in ascending order.</summary>
    public List<int> Numbers() => [.. _open.Keys.Order()];

    public bool ClosesOnExec(int number) => _open.GetValueOrDefault(number).ClosesOnExec;

    public void SetClosesOnExec(int number, bool closes) => _open[number] = (_open[number].File, closes);

    /// <summary>Frees a number, and hands its reference to the caller. Returns null if it is not open.</summary>
    public OpenFile? Remove(int number)
    {
        _takenBelow = number >= first ? Math.Min(_takenBelow, number) : _takenBelow;
        OpenFile? file = _open.Remove(number, out (OpenFile File, bool ClosesOnExec) entry) ? entry.File : null;
        if (file is Files.SeekableFile seekable)
        {
            seekable.DescriptorClosed?.Invoke(this, seekable);
        }

        return file;
    }

    /// <summary>Frees the number at once. Returns an errno, or 0.</summary>
    public ValueTask<int> CloseAsync(int number) => Remove(number)?.ReleaseAsync() ?? new(ErrorNumber.BadDescriptor);

    /// <summary>Closes the descriptors at an <c>execve</c>, or all of them at an exit.</summary>
    public async ValueTask CloseAllAsync(bool isExec)
    {
        foreach (int number in Numbers().Where(number => !isExec || ClosesOnExec(number)))
        {
            await CloseAsync(number);
        }
    }

    /// <summary>Returns the table of a child process.</summary>
    public DescriptorTable Fork()
    {
        var copy = new DescriptorTable(first, firstReal) { Limit = Limit };
        foreach ((int number, (OpenFile file, bool closesOnExec)) in _open)
        {
            file.References++;
            copy.Put(number, file, closesOnExec);
        }

        return copy;
    }
}
