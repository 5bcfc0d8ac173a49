namespace SimGraph.Transfer.Importing;

/// <summary>What to do with the nodes and edges of an earlier import that this one would duplicate.</summary>
internal enum EarlierElements
{
    /// <summary>Deletes them, with the edges that clients have added to those nodes.</summary>
    Delete,

    /// <summary>Imports the files beside them.</summary>
    Keep,
}
