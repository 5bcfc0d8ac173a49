namespace Checkout;

/// <summary>An order as the first release stores it.</summary>
internal sealed record StoredOrder(int Id, string Address)
{
    public Parcel ToParcel() => new(Id, Address);
}
