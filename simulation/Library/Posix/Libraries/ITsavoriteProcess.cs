namespace SimGraph.Posix.Libraries;

/// <summary>What a <see cref="TsavoriteDevice"/> needs from the calling process. A negative result is a failure.</summary>
internal interface ITsavoriteProcess
{
    /// <summary>Returns a handle, which ends with the process.</summary>
    int Add(TsavoriteDevice device);

    TsavoriteDevice? Find(int handle);

    void Remove(int handle);

    /// <summary>Opens or creates a file for reading and writing, and returns its number.</summary>
    int Open(string path, bool isDirect, int mode);

    void Close(int file);

    /// <summary>Returns the count, or a negated errno.</summary>
    int Read(int file, long target, int count, long offset);

    /// <summary>Returns the count, or a negated errno.</summary>
    int Write(int file, long source, int count, long offset);

    /// <summary>Returns 0 if the file does not exist.</summary>
    long LengthOf(string path);

    int Delete(string path);

    /// <summary>Blocks the calling thread until the condition holds, or the time is over.</summary>
    void Wait(Func<bool> isOver, int seconds, string subject);

    /// <summary>Calls the function that the program has passed with a request.</summary>
    void Complete(long callback, long context, int error, long count);
}
