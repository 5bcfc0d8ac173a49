namespace SimGraph.Transfer.Importing;

/// <summary>What a hash in the sample of an import stands for. It is stored in the lowest three bits of the hash.</summary>
internal enum NodeTrait
{
    /// <summary>The labels and the properties.</summary>
    Content,

    /// <summary>The labels, or else the keys, with the id that is stored as a property.</summary>
    StoredId,

    /// <summary>What unrelated files often share: the labels with the id in the file, if any; or a number as the only property.</summary>
    Hint,

    /// <summary>The labels with all values, whatever their keys and kinds; without properties, with the id in the file.</summary>
    LabelsAndValues,

    /// <summary>The keys with all values, whatever their kinds.</summary>
    KeysAndValues,

    /// <summary>The labels with one text that is no number, such as a name, or with a number whose key ends with "id".</summary>
    Text,

    /// <summary>A <see cref="Text"/> that occurs several times, and so identifies no node. It matches nothing.</summary>
    CommonText,

    /// <summary>The stored id alone, by which an edge list would name the node.</summary>
    End,
}
