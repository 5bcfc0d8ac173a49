namespace Checkout;

/// <summary>An order as the second release stores it: <c>Address</c> is now called <c>ShipTo</c>.</summary>
internal sealed record StoredOrder(int Id, string? ShipTo, string? Address = null)
{
    // The outbox may still contain orders of the first release, so the old name must remain readable.
    public Parcel ToParcel() => new(Id, Bug.IsOn("upgrade") ? ShipTo : ShipTo ?? Address);
}
