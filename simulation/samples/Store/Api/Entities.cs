namespace Store.Api;

public sealed class Account
{
    public int Id { get; set; }

    public int Balance { get; set; }
}

public sealed class Coupon
{
    public int Id { get; set; }

    public int Value { get; set; }

    public bool IsUsed { get; set; }
}

public sealed class Invoice
{
    public int Id { get; set; }

    public int Number { get; set; }
}

public sealed class Order
{
    public int Id { get; set; }

    public bool IsPaid { get; set; }

    public bool IsShipped { get; set; }
}

public sealed class Product
{
    public int Id { get; set; }

    public int Price { get; set; }
}

public sealed class Review
{
    public int Id { get; set; }

    public required string Text { get; set; }

    public Guid? Token { get; set; }
}
