namespace SimGraph.Storage.Lsm.Cursors;

/// <summary>Holds table leases until it is released.</summary>
internal interface ILeaseHolder
{
    /// <summary>Releases the leases. Idempotent.</summary>
    void Release();
}
