namespace Checkout;

/// <summary>What a customer sends to the shop.</summary>
internal sealed record Order(int Id, int Cents, string Address);

/// <summary>What the shop sends to payments.</summary>
internal sealed record Charge(int OrderId, int Cents);

/// <summary>What the shop sends to shipping.</summary>
internal sealed record Parcel(int OrderId, string? Address);
