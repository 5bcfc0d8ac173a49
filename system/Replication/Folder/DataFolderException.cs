namespace SimGraph.Replication.Folder;

/// <summary>
/// A data folder is in use, belongs to another node or cluster, or has lost part of its content. Nothing in it was changed.
/// </summary>
public sealed class DataFolderException(string message, Exception? innerException = null) : Exception(message, innerException);
