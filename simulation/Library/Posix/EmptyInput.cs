namespace SimGraph.Posix;

/// <summary>The standard input of a program, which is always at its end.</summary>
internal sealed class EmptyInput : OpenFile;
