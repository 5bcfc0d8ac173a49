namespace SimGraph.Soak.Results;

/// <summary>Returns the text of a file with the results so far. It is also called after the command has released its resources.</summary>
/// <param name="failure">Null after a regular end. Otherwise the text names it, and does not look like a pass.</param>
internal delegate string ResultText(CommandFailure? failure);
