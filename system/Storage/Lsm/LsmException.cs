namespace SimGraph.Storage.Lsm;

/// <summary>An operation on the tree failed. The message describes the failure, its location and the remedy.</summary>
public class LsmException(string message, Exception? innerException = null) : Exception(message, innerException);
