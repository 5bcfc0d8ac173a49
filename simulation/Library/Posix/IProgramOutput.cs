namespace SimGraph.Posix;

/// <summary>Receives the console output of hosted programs.</summary>
internal interface IProgramOutput
{
    /// <param name="time">Virtual time since the start of the run.</param>
    /// <param name="machine">The name of the machine.</param>
    /// <param name="isError">Whether the text was written to standard error.</param>
    /// <param name="text">One or more lines, without the last line break.</param>
    void Write(TimeSpan time, string machine, bool isError, string text);

    /// <summary>Receives the same output exactly as it is written, before it is divided into lines.</summary>
    void OnBytes(bool isError, ReadOnlySpan<byte> bytes)
    {
    }
}
