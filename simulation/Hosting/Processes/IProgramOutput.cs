namespace SimGraph.Hosting.Processes;

/// <summary>Gets what hosted programs print.</summary>
internal interface IProgramOutput
{
    /// <param name="time">Since the run began.</param>
    /// <param name="machine">Where.</param>
    /// <param name="isError">Whether to standard error.</param>
    /// <param name="text">One or more lines, without the last line break.</param>
    void Write(TimeSpan time, string machine, bool isError, string text);
}
