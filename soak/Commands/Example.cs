namespace SimGraph.Soak.Commands;

internal sealed record Example(string Line, string Meaning);
