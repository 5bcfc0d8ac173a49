using System.ComponentModel.DataAnnotations;
using Microsoft.EntityFrameworkCore;

namespace Bakery;

public sealed class BakeryDb(DbContextOptions<BakeryDb> options) : DbContext(options)
{
    public DbSet<Customer> Customers => Set<Customer>();

    public DbSet<Product> Products => Set<Product>();

    public DbSet<CartItem> CartItems => Set<CartItem>();

    public DbSet<Order> Orders => Set<Order>();
}

[Index(nameof(Email), IsUnique = true)]
public sealed class Customer
{
    public int Id { get; set; }

    public required string Email { get; set; }

    public string PasswordHash { get; set; } = "";
}

public sealed class Product
{
    public int Id { get; set; }

    [MaxLength(40)]
    public required string Name { get; set; }

    public int Stock { get; set; }
}

public sealed class CartItem
{
    public int Id { get; set; }

    public int CustomerId { get; set; }

    public int ProductId { get; set; }

    public Product Product { get; set; } = null!;
}

public sealed class Order
{
    public int Id { get; set; }

    public int CustomerId { get; set; }

    public bool IsPaid { get; set; }
}
