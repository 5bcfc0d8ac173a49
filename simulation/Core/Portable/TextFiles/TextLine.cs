namespace SimGraph.Simulation.TextFiles;

/// <summary>One line of a <see cref="TextFile"/>.</summary>
/// <param name="Number">The line number, from 1.</param>
/// <param name="Text">The line without its byte order mark and its line break. It may contain <see cref="InvalidBytes"/>.</param>
/// <param name="Style">How the line was saved.</param>
internal readonly record struct TextLine(int Number, string Text, TextStyle Style);
